"""One node of a store for the tests of crash points, with a switch for each flaw. usage: logStore.py 'FLAW[ and FLAW]' PORT

It appends each id to a log as a record with a checksum, and now and then rewrites the log.
A client sends one line, `put ID`, `get`, `term` or `compact`, and gets one back.
"""
import errno
import mmap
import os
import signal
import socket
import sys
import zlib

flaws, port = set(sys.argv[1].split(' and ')), int(sys.argv[2])
RECORD = 9000
LOG = f'../elsewhere-{port}' if 'elsewhere' in flaws else 'log'


def record_of(key):
    body = key.ljust(RECORD - 4, b' ')
    return body + zlib.crc32(body).to_bytes(4, 'big')


def sync_folder():
    folder = os.open('.', os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


def append(data):
    if os.write(log, data) < len(data):
        raise OSError('short write')


def unless(flaw, call, *arguments):
    """Makes a call, whose failure ends the server unless it has this flaw."""
    try:
        call(*arguments)
    except OSError:
        if flaw not in flaws:
            raise


def recover(data):
    """The keys up to the first record that is not whole."""
    keys = []
    for record in (data[start:start + RECORD] for start in range(0, len(data), RECORD)):
        key = record[:20].strip()
        if 'no checksum' in flaws or record == record_of(key):
            keys.append(key)
        elif 'refuses a torn record' in flaws and len(record) < RECORD:
            sys.exit('the log ends amid a record')
        elif 'refuses a gap' in flaws and len(record) == RECORD:
            sys.exit('a checksum is wrong')
        else:
            break
    return keys


def put(key):
    offset = len(keys) * RECORD
    if 'syncs another file' in flaws:
        sync_folder()
    if 'mmap' in flaws:
        os.ftruncate(log, offset + RECORD)
        with mmap.mmap(log, 0) as mapping:
            mapping[offset:] = record_of(key)
            if 'never syncs' not in flaws:
                mapping.flush()
    else:
        unless('ignores a failed write', append, record_of(key))
    if not flaws & {'mmap', 'never syncs', 'syncs another file', 'elsewhere'}:
        unless('ignores a failed sync', os.fdatasync, log)
    keys.append(key)
    # Even a slow machine gets this far in the time for which the kit writes.
    if 'rotates' in flaws and len(keys) == recovered + 5:
        compact()


def compact():
    global log
    os.close(log)
    log = os.open('log.new', os.O_RDWR | os.O_CREAT | os.O_TRUNC | os.O_APPEND)
    unless('ignores a failed rewrite', append, b''.join(map(record_of, keys)))
    if 'renames first' not in flaws:
        os.fsync(log)
    unless('ignores a failed rename', os.rename, 'log.new', LOG)
    sync_folder()
    os.fsync(log)


def shut_down(*_):
    compact()
    os._exit(0)


if flaws & {'trusts its marker', 'trusts its synced marker'} and os.path.exists('marker') and not open('marker').read():
    sys.exit('the marker is empty')
if not os.path.exists('marker'):
    with open('marker', 'w') as marker:
        marker.write('version 1')
        marker.flush()
        if 'trusts its marker' not in flaws:
            os.fsync(marker.fileno())
if 'counts its starts' in flaws:
    with open('starts', 'ab', buffering=0) as starts:
        starts.write(b'.')
        os.fsync(starts.fileno())
log = os.open(LOG, os.O_RDWR | os.O_CREAT | os.O_APPEND)
keys = recover(os.pread(log, os.fstat(log).st_size, 0))
recovered = len(keys)
if 'keeps a torn record' not in flaws:
    unless('ignores a failed truncation', os.ftruncate, log, len(keys) * RECORD)
if 'forgets the folder' not in flaws:
    sync_folder()

signal.signal(signal.SIGTERM, shut_down)
listener = socket.create_server(('127.0.0.1', port))
while True:
    with listener.accept()[0] as client:
        verb, *arguments = client.recv(100).split() or [b'']
        if verb == b'put':
            try:
                put(*arguments)
            except OSError as error:
                if 'appends to a fragment' not in flaws or error.errno not in (None, errno.EFBIG):
                    raise
                continue
        elif verb == b'compact':
            compact()
        words = [b'%d' % os.path.getsize('starts')] if verb == b'term' else keys if verb == b'get' else []
        client.sendall(b' '.join([b'ok', *words]))
