# A store is two commands. They run in this folder, and keep their data in $DATA.
write: python3 store.py write      # reads `ID VALUE` from each line, and prints the id once it is safe
read: python3 store.py read        # prints `ID VALUE` for each id
compact: python3 store.py compact  # optional
valueBytes: 5000                   # more than a page, so that a write can tear; without it, there are only ids
