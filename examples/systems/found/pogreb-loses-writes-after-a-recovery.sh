#!/bin/sh
# Shows without the kit that Pogreb loses all writes that follow the recovery from a torn one. Needs Go and prlimit.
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

	"github.com/akrylysov/pogreb"
)

// Writes and syncs each argument as a key, and ends without closing the database, as a kill would.
func main() {
	db, err := pogreb.Open("db", &pogreb.Options{BackgroundSyncInterval: -1})
	if err != nil {
		panic(err)
	}
	fmt.Println("the database has", db.Count(), "keys")
	for _, key := range os.Args[1:] {
		fmt.Println("error of writing", key, db.Put([]byte(key), make([]byte, 3000)))
	}
}
END
go mod init store 2>/dev/null && go get "github.com/akrylysov/pogreb@${1:-v0.10.2}" 2>/dev/null && go build -mod=mod

# The second write finds room for only a part, as on a full disk.
prlimit --fsize=4096 ./store a torn | cat
./store b c d 2>/dev/null
./store 2>/dev/null
