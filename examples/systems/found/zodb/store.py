"""ZODB with its default settings, as the commands of store.yaml."""
import os, sys, transaction, ZODB

db = ZODB.DB(os.environ['DATA'] + '/Data.fs')
root = db.open().root()
if sys.argv[1] == 'write':
    for id in map(str.strip, sys.stdin):
        with transaction.manager:
            root[id] = True
        print(id, flush=True)
elif sys.argv[1] == 'read':
    print(*root, sep='\n')
else:
    db.pack()
db.close()
