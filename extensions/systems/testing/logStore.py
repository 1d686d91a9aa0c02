"""One node of a store for the tests of crash points, with a switch for each flaw. usage: logStore.py FLAW PORT

It appends each id to a log as a record with a checksum, and now and then rewrites the log.
A client sends one line, `put ID`, `get` or `compact`, and gets one back.
"""
import mmap
import os
import socket
import sys
import zlib

flaw, port = sys.argv[1], int(sys.argv[2])
RECORD = 9000
LOG = f'../elsewhere-{port}' if flaw == 'elsewhere' else 'log'


def record_of(key):
    body = key.ljust(RECORD - 4, b' ')
    return body + zlib.crc32(body).to_bytes(4, 'big')


def sync_folder():
    folder = os.open('.', os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


def recover(data):
    """The keys up to the first record that is not whole."""
    keys = []
    for record in (data[start:start + RECORD] for start in range(0, len(data), RECORD)):
        key = record[:20].strip()
        if flaw == 'no checksum' or record == record_of(key):
            keys.append(key)
        elif flaw == 'refuses a torn record' and len(record) < RECORD:
            sys.exit('the log ends amid a record')
        elif flaw == 'refuses a gap' and len(record) == RECORD:
            sys.exit('a checksum is wrong')
        else:
            break
    return keys


def put(key):
    offset = len(keys) * RECORD
    if flaw == 'syncs another file':
        sync_folder()
    if flaw == 'mmap':
        os.ftruncate(log, offset + RECORD)
        with mmap.mmap(log, 0) as mapping:
            mapping[offset:] = record_of(key)
            mapping.flush()
    else:
        try:
            os.write(log, record_of(key))
        except OSError:
            if flaw != 'ignores a failed write':
                raise
    try:
        if flaw not in ('never syncs', 'syncs another file', 'elsewhere'):
            os.fdatasync(log)
    except OSError:
        if flaw != 'ignores a failed sync':
            raise
    keys.append(key)


def compact():
    global log
    os.close(log)
    log = os.open('log.new', os.O_RDWR | os.O_CREAT | os.O_TRUNC | os.O_APPEND)
    os.write(log, b''.join(map(record_of, keys)))
    if flaw != 'renames first':
        os.fsync(log)
    os.rename('log.new', LOG)
    sync_folder()
    os.fsync(log)


if flaw.startswith('trusts') and os.path.exists('marker') and not open('marker').read():
    sys.exit('the marker is empty')
if not os.path.exists('marker'):
    with open('marker', 'w') as marker:
        marker.write('version 1')
        marker.flush()
        if flaw != 'trusts its marker':
            os.fsync(marker.fileno())
log = os.open(LOG, os.O_RDWR | os.O_CREAT | os.O_APPEND)
keys = recover(os.pread(log, os.fstat(log).st_size, 0))
if flaw != 'keeps a torn record':
    os.ftruncate(log, len(keys) * RECORD)
if flaw != 'forgets the folder':
    sync_folder()

listener = socket.create_server(('127.0.0.1', port))
while True:
    with listener.accept()[0] as client:
        verb, *arguments = client.recv(100).split() or [b'']
        if verb == b'put':
            put(*arguments)
        elif verb == b'compact':
            compact()
        client.sendall(b' '.join([b'ok', *(keys if verb == b'get' else [])]))
