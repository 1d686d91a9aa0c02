# Turns authentication on. With FROM=v3.2.21 and TO=v3.3.15, an upgraded member then keeps keys whose leases have ended.
services:
  operator:
    image: quay.io/coreos/etcd:${FROM:-v3.5.21}
    command: etcd grpc-proxy start --endpoints etcd1:2379
    environment: { ETCDCTL_API: "3", ETCDCTL_ENDPOINTS: "etcd1:2379" }

x-tabletproof:
  password: example-password
  setup:
    - { service: operator, run: [etcdctl, user, add, "root:example-password"] }
    - { service: operator, run: [etcdctl, role, add, root] }
    - { service: operator, run: [etcdctl, user, grant-role, root, root] }
    - { service: operator, run: [etcdctl, auth, enable] }
