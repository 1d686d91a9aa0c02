#!/bin/sh
# Shows without the kit that Badger never opens again after a failed sync of its manifest. Needs Go and strace.
# usage: sh THIS-FILE [RELEASE]
set -e
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >main.go <<'END'
package main

import (
	"fmt"
	"os"

	"github.com/dgraph-io/badger/v4"
)

func main() {
	db, err := badger.Open(badger.DefaultOptions("db").WithSyncWrites(true).WithLoggingLevel(badger.ERROR))
	fmt.Println("error of opening:", err)
	if err != nil {
		return
	}
	fmt.Println("error of writing:", db.Update(func(txn *badger.Txn) error { return txn.Set([]byte(os.Args[1]), nil) }))
	fmt.Println("error of closing:", db.Close())
}
END
go mod init store 2>/dev/null && go get "github.com/dgraph-io/badger/v4@${1:-v4.9.6}" 2>/dev/null && go build -mod=mod

./store first
strace -f -o /dev/null -P "$(pwd -P)/db/MANIFEST" -e inject=fsync:error=ENOSPC:when=1 ./store second
./store third
