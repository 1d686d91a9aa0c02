"""SQLite as a store of ids with values. Put your own library in its place."""
import os, sqlite3, sys

db = sqlite3.connect(os.environ['DATA'] + '/db', isolation_level=None)
# To see the test fail, delete the next line: by default, a power loss can roll the last commit back.
db.execute('PRAGMA synchronous = EXTRA')
db.execute('CREATE TABLE IF NOT EXISTS ids (id TEXT PRIMARY KEY, value TEXT)')
if sys.argv[1] == 'write':
    for id, value in map(str.split, sys.stdin):
        try:
            db.execute('INSERT INTO ids VALUES (?, ?)', (id, value))
            print(id, flush=True)
        except sqlite3.Error as error:
            print(id, 'failed', error, flush=True)
elif sys.argv[1] == 'read':
    for id, value in db.execute('SELECT id, value FROM ids'):
        print(id, value)
else:
    db.execute('VACUUM')
