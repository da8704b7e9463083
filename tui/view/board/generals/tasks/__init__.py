"""The boards of tasks, under the same names as in `levels.tasks`.

Each has `build(snapshot, task)`, which returns None to keep the task's usual scene.
"""
