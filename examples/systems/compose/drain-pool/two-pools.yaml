services:
  minio:
    command: server /old{1...4} /new{1...4}
