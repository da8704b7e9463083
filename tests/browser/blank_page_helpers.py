"""What `test_blank_page.py` shares with other tests."""

PASTE = """text => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    terminal.textarea.dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true}));
}"""
