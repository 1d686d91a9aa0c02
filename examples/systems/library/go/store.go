// A store with one file for each id. Put your own library in its place.
package main

import (
	"bufio"
	"fmt"
	"log"
	"os"
	"path/filepath"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func sync(path string) {
	file, err := os.Open(path)
	check(err)
	check(file.Sync())
	file.Close()
}

func main() {
	check(os.Chdir(os.Getenv("DATA")))
	if os.Args[1] == "read" {
		ids, _ := filepath.Glob("w*")
		for _, id := range ids {
			value, err := os.ReadFile(id)
			check(err)
			fmt.Println(id, string(value))
		}
		return
	}
	var id, value string
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); fmt.Println(id) {
		fmt.Sscan(lines.Text(), &id, &value)
		check(os.WriteFile("new-"+id, []byte(value), 0o600))
		sync("new-" + id)
		check(os.Rename("new-"+id, id))
		// To see the test fail, delete the next line: a rename is safe only after a sync of its folder.
		sync(".")
	}
}
