# libraries.ts has a target for each library and setting.
write: python3 libraries.py write $LIBRARY
read: python3 libraries.py read $LIBRARY
env:
  LIBRARY: sqlite delete extra
valueBytes: 5000
