services:
  minio:
    command: server /new{1...4}
