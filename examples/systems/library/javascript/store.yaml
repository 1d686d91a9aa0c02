# A store is two commands. They run in this folder, and keep their data in $DATA.
write: node store.mjs write  # reads `ID VALUE` from each line, and prints the id once it is safe
read: node store.mjs read    # prints `ID VALUE` for each id
valueBytes: 5000             # more than a page, so that a write can tear; without it, there are only ids
