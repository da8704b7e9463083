"""What `grade` writes about the marks: tables, summaries, feedback and the class report."""
