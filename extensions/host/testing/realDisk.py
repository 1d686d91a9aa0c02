"""Runs programs of file operations on a real file system, and cuts the power after each.

usage, as root: unshare --mount python3 realDisk.py ext4|xfs EMPTY-FOLDER [pause]

It reads a JSON list of programs, each a list of the lines of `recordingOf` in recordings.ts. The line `back FILE PAGE`
writes one page back, as the kernel may at any time. It prints a JSON list of what each program has left, as `sketchOf` does.

With `pause`, the power is cut only once, after all programs and a pause that outlasts the timer of ext4's journal.
Each file is then given with all its bytes.
"""
import ctypes
import fcntl
import json
import os
import struct
import subprocess
import sys
import time

PAGE = 4096
SHUTDOWN, WITHOUT_A_FLUSH = 0x8004587D, 2
WRITE_AND_WAIT = 7
libc = ctypes.CDLL(None)
kind, home, *pauses = sys.argv[1:]


def shell(script):
    subprocess.run(['sh', '-ec', script], cwd=home, check=True)


def on_file(verb, file, first='0', letters=''):
    if verb == 'write':
        for nth, letter in enumerate(letters):
            os.pwrite(file, letter.encode() * PAGE, (int(first) + nth) * PAGE)
    elif verb == 'append':
        os.pwrite(file, letters.encode() * int(first), os.fstat(file).st_size)
    elif verb == 'truncate':
        os.ftruncate(file, int(first) * PAGE)
    elif verb == 'back':
        libc.sync_file_range(file, ctypes.c_int64(int(first) * PAGE), ctypes.c_int64(PAGE), WRITE_AND_WAIT)
    elif verb == 'sync':
        os.fsync(file)
    elif verb == 'fdatasync':
        os.fdatasync(file)


def play(lines):
    """Gives the open files, the folder first. They stay open, since closing one may write it back."""
    files = {'.': os.open('.', os.O_RDONLY)}
    opened = [files['.']]
    for verb, *words in map(str.split, lines):
        name = words[0] if words else None
        if name is None:
            libc.syncfs(files['.'])
        elif verb in ('create', 'mkdir'):
            if name not in files:
                if verb == 'mkdir':
                    os.mkdir(name)
                files[name] = os.open(name, os.O_RDONLY if verb == 'mkdir' else os.O_RDWR | os.O_CREAT)
                opened.append(files[name])
        elif name not in files:
            continue
        elif verb == 'rename':
            os.rename(name, words[1])
            files[words[1]] = files.pop(name)
        elif verb == 'remove':
            os.unlink(name)
            del files[name]
        else:
            on_file(verb, files[name], *words[1:])
    return opened


def cut_power(opened):
    fcntl.ioctl(opened[0], SHUTDOWN, struct.pack('I', WITHOUT_A_FLUSH))
    for file in opened:
        os.close(file)
    os.chdir(home)
    shell(f'umount disk; {mount}')


def sketch(folder):
    paths = [os.path.join(parent, name) for parent, _, names in os.walk(folder) for name in names]
    return {os.path.relpath(path, folder): open(path).read()[::1 if pauses else PAGE].replace('\0', '0') for path in paths}


# Without a pause, the timer of ext4's journal is put off, so that only the program commits it.
timer = f',commit={1 if pauses else 300}' if kind == 'ext4' else ''
mount = f'mount -o loop{timer} images/disk disk'
shell(f'''mkdir images disk; mount -t tmpfs images images; truncate -s 320M images/disk
          mkfs.{kind} -q {"-b 4096" if kind == "ext4" else ""} images/disk; {mount}''')
programs = json.load(sys.stdin)
folders = [f'{home}/disk/{nth}' for nth in range(len(programs))]
still_open = []
for folder, lines in zip(folders, programs):
    os.mkdir(folder)
    os.chdir(folder)
    if pauses:
        still_open += play(lines)
    else:
        cut_power(play(['sync', *lines]))
if pauses:
    time.sleep(2.5)
    cut_power(still_open)
json.dump([sketch(folder) for folder in folders], sys.stdout)
