"""Shows without the kit that LevelDB loses synced writes that follow a failed one. Needs plyvel."""
import resource
import tempfile

import plyvel

with tempfile.TemporaryDirectory() as folder:
    db = plyvel.DB(folder, create_if_missing=True)
    db.put(b'before', b'x' * 1000, sync=True)

    # The log cannot grow for a moment, as on a disk that is full until something is deleted.
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (1, limits[1]))
    try:
        db.put(b'refused', b'x' * 1000, sync=True)
    except plyvel.IOError as error:
        refusal = error
    resource.setrlimit(resource.RLIMIT_FSIZE, limits)
    print('one write fails:', refusal)

    keys = [b'after%d' % nth for nth in range(100)]
    for key in keys:
        db.put(key, b'x' * 1000, sync=True)
    db.close()

    db = plyvel.DB(folder)
    lost = [key for key in keys if db.get(key) is None]
    print(f'{len(lost)} of {len(keys)} later writes, each acknowledged with sync=True, are gone after a clean restart')
    db.close()
