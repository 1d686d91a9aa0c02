services:
  etcd3: { scale: 0 }
