"""Serves a storage library as a store of ids, for ../library.ts.

usage: libraries.py LIBRARY [SETTING...] PORT

PUT /ID is answered once the library has returned, and GET / lists the ids. Each id has a value of more than one page.
A value that is wrong ends the server, as does a library that cannot open its files.
"""
import os
import socket
import subprocess
import sys


def value_of(key):
    return (key + b' ') * 600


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
        with open('new', 'wb') as file:
            file.write(value)
            file.flush()
            os.fsync(file.fileno())
        os.rename('new', key)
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
    keys = open('ids', 'rb').read().split() if os.path.exists('ids') else []

    def put(key, _value):
        with atomic_write('ids', mode='wb', overwrite=True) as file:
            file.write(b' '.join([*keys, key]))
        keys.append(key)

    return put, lambda: [(key, value_of(key)) for key in keys]


def answer(method, key, put, items):
    if method == b'PUT':
        try:
            put(key, value_of(key))
            return b'200 OK', b''
        except Exception as error:
            return b'500 Error', str(error).encode()
    pairs = list(items())
    for key, value in pairs:
        if value != value_of(key):
            sys.exit(f'the value of {key} is wrong')
    return b'200 OK', b'\n'.join(key for key, _ in pairs)


def serve(name, *settings, port):
    put, items = {each.__name__: each for each in (sqlite, leveldb, lmdb, gzip, atomicwrites)}[name](*settings)
    listener = socket.create_server(('127.0.0.1', port))
    while True:
        with listener.accept()[0] as client:
            try:
                client.settimeout(0.2)
                method, path = client.recv(4096).split()[:2]
                status, body = answer(method, path[1:], put, items)
                client.sendall(b'HTTP/1.1 %b\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%b' % (status, len(body), body))
            except (ValueError, ConnectionError, TimeoutError):
                pass  # The client has sent nothing, or has gone.


serve(*sys.argv[1:-1], port=int(sys.argv[-1]))
