#!/bin/sh
# Shows without the kit that goleveldb loses the first write after a failed sync. Needs Go and strace.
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
	"runtime"

	"github.com/syndtr/goleveldb/leveldb"
	"github.com/syndtr/goleveldb/leveldb/opt"
)

func main() {
	runtime.LockOSThread() // strace counts the calls of each thread.
	db, err := leveldb.OpenFile("db", nil)
	if err != nil {
		panic(err)
	}
	defer db.Close()
	for _, key := range []string{"a", "b", "c", "d"} {
		if os.Args[1] == "write" {
			fmt.Println("error of writing", key, db.Put([]byte(key), nil, &opt.WriteOptions{Sync: true}))
		} else if has, _ := db.Has([]byte(key), nil); !has {
			fmt.Println("after a clean restart,", key, "is gone")
		}
	}
}
END
go mod init store 2>/dev/null && go get "github.com/syndtr/goleveldb@${1:-v1.0.1-0.20220721030215-126854af5e6d}" 2>/dev/null && go build -mod=mod

strace -f -o /dev/null -P "$(pwd -P)/db/000001.log" -e inject=fsync:error=ENOSPC:when=2 ./store write
./store read
grep -h 'journal error' db/LOG
