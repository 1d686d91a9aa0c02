# Needs: pip install ZODB
write: python3 store.py write
read: python3 store.py read
compact: python3 store.py compact
