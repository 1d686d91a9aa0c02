x-next: &next
  image: quay.io/coreos/etcd:${TO:-v3.6.4}

services:
  etcd1: *next
  etcd2: *next
  etcd3: *next
