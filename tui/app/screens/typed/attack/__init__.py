"""The screens of a page that opens with an attack: the attack, the editor, and the attack on the fix."""
