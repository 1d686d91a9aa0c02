#!/bin/sh
# Shows without the kit that BuntDB acknowledges a write whose sync has failed. Needs Go and strace.
# usage: sh THIS-FILE [RELEASE]
set -e
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >main.go <<'END'
package main

import (
	"fmt"

	"github.com/tidwall/buntdb"
)

func main() {
	db, err := buntdb.Open("db")
	if err != nil {
		panic(err)
	}
	db.SetConfig(buntdb.Config{SyncPolicy: buntdb.Always})
	fmt.Println("error of writing:", db.Update(func(tx *buntdb.Tx) error {
		_, _, err := tx.Set("key", "value", nil)
		return err
	}))
}
END
go mod init store 2>/dev/null && go get "github.com/tidwall/buntdb@${1:-v1.4.0}" 2>/dev/null && go build -mod=mod

strace -f -qq -e signal=none -e trace=fsync -e inject=fsync:error=EIO ./store
