"""Shows without the kit that the Queue of persist-queue loses items after a full disk. Needs persist-queue."""
import os
import resource
import tempfile

from persistqueue import Queue

with tempfile.TemporaryDirectory() as folder:
    queue = Queue(folder, tempdir=folder)
    queue.put(('before', 'x' * 9000))

    # The file can grow by only a part of the next item, as on a disk that is nearly full.
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (os.path.getsize(f'{folder}/q00000') + 500, limits[1]))
    try:
        queue.put(('refused', 'x' * 9000))
    except OSError as error:
        print('one put fails:', error)
    resource.setrlimit(resource.RLIMIT_FSIZE, limits)

    queue.put(('after', 'x' * 9000))
    print('the next put succeeds, and the queue gives:')
    for _ in range(queue.qsize()):
        try:
            print(' ', queue.get()[0])
        except Exception as error:
            print(' ', type(error).__name__)
