"""The commands of libraries.yaml for several storage libraries. usage: libraries.py write|read LIBRARY [SETTING...]

Each function opens a library, and gives a function that stores a value and one that lists all.
"""
import os
import subprocess
import sys


def sqlite(journal_mode, synchronous):
    import sqlite3
    db = sqlite3.connect('db', isolation_level=None)
    db.executescript(f'PRAGMA synchronous={synchronous}; PRAGMA journal_mode={journal_mode};'
                     'CREATE TABLE IF NOT EXISTS ids (id BLOB PRIMARY KEY, value BLOB)')
    return (lambda key, value: db.execute('INSERT INTO ids VALUES (?, ?)', (key, value)),
            lambda: db.execute('SELECT id, value FROM ids'))


def leveldb(sync):
    import plyvel  # Debian: python3-plyvel
    db = plyvel.DB('db', create_if_missing=True, write_buffer_size=65536)
    return lambda key, value: db.put(key, value, sync=sync == 'sync'), db.iterator


def lmdb(mode):
    import lmdb as library  # Debian: python3-lmdb
    db = library.open('db', map_size=2**28, sync=mode != 'nosync', writemap=mode == 'writemap')

    def put(key, value):
        with db.begin(write=True) as transaction:
            transaction.put(key, value)

    def items():
        with db.begin() as transaction:
            return list(transaction.cursor())

    return put, items


def gzip(*options):
    """Each value is a synced file, which gzip then compresses."""
    import gzip as library

    def put(key, value):
        with open(b'new-' + key, 'wb') as file:
            file.write(value)
            file.flush()
            os.fsync(file.fileno())
        os.rename(b'new-' + key, key)
        subprocess.run(['gzip', *options, key], check=True)
        folder = os.open('.', os.O_RDONLY)
        os.fsync(folder)
        os.close(folder)

    def items():
        for key in {name.removesuffix(b'.gz') for name in os.listdir(b'.') if name.startswith(b'w')}:
            with open(key, 'rb') if os.path.exists(key) else library.open(key + b'.gz') as file:
                yield key, file.read()

    return put, items


def atomicwrites():
    """One file with all ids is replaced at each write."""
    from atomicwrites import atomic_write  # Debian: python3-atomicwrites
    lines = open('ids', 'rb').read().splitlines() if os.path.exists('ids') else []

    def put(key, value):
        with atomic_write('ids', mode='wb', overwrite=True) as file:
            file.write(b'\n'.join([*lines, key + b' ' + value]))
        lines.append(key + b' ' + value)

    return put, lambda: map(bytes.split, lines)


os.chdir(os.environ['DATA'])
command, name, *settings = sys.argv[1:]
put, items = {each.__name__: each for each in (sqlite, leveldb, lmdb, gzip, atomicwrites)}[name](*settings)
if command == 'read':
    sys.stdout.buffer.writelines(key + b' ' + value + b'\n' for key, value in items())
else:
    for key, value in map(bytes.split, sys.stdin.buffer):
        try:
            put(key, value)
            print(key.decode(), flush=True)
        except Exception as error:
            print(key.decode(), 'failed', repr(error), flush=True)
