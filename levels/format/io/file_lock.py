"""A lock on an open file. The system releases it when the process ends, even if it is killed."""

import os
import sys

if sys.platform == "win32":
    import msvcrt

    _LOCK_OFFSET = 2**30
    """The offset of the locked byte. Windows blocks reads of it, so it is past the end of any transcript."""

    def try_lock(descriptor: int) -> bool:
        """Lock an open file for this process. Returns False if another process holds the lock."""
        here = os.lseek(descriptor, 0, os.SEEK_CUR)
        os.lseek(descriptor, _LOCK_OFFSET, os.SEEK_SET)
        try:
            msvcrt.locking(descriptor, msvcrt.LK_NBLCK, 1)
        except OSError:
            return False
        finally:
            os.lseek(descriptor, here, os.SEEK_SET)
        return True

else:
    import errno
    import fcntl

    def try_lock(descriptor: int) -> bool:
        """Lock an open file for this process. Returns False if another process holds the lock."""
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError as error:
            # Some network file systems have no locks. The game then works without one.
            return error.errno not in (errno.EWOULDBLOCK, errno.EACCES)
        return True
