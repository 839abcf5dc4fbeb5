// Nodes for each of Maelstrom's workloads, right and with a bug. See docs/maelstrom.md.
//
//	GOOS=wasip1 GOARCH=wasm go build -gcflags=syscall=-l -o nodes.wasm .
//
// The arguments are WORKLOAD [--bug].
package main

import (
	"fmt"
	"log"
	"os"
	"slices"
	"sync"
	"sync/atomic"
)

var workloads = map[string]func(n *node, bug bool){
	"echo":       echo,
	"unique-ids": uniqueIDs,
	"broadcast":  broadcast,
	"g-set":      gSet,
	"g-counter":  gCounter,
	"pn-counter": pnCounter,
	"lin-kv":     linKV,
}

func main() {
	if len(os.Args) < 2 || workloads[os.Args[1]] == nil {
		log.Fatal("the arguments are WORKLOAD [--bug], as in: broadcast --bug")
	}
	n := newNode()
	workloads[os.Args[1]](n, slices.Contains(os.Args, "--bug"))
	n.serve()
}

// echo returns the text of each request. Bug: the first text is kept for all.
func echo(n *node, bug bool) {
	var once sync.Once
	var first any
	n.handlers["echo"] = func(m message) body {
		once.Do(func() { first = m.Body["echo"] })
		if bug {
			return body{"echo": first}
		}
		return body{"echo": m.Body["echo"]}
	}
}

// uniqueIDs joins the node's name and a counter. Bug: the name is missing.
func uniqueIDs(n *node, bug bool) {
	var counter atomic.Int64
	n.handlers["generate"] = func(message) body {
		if bug {
			return body{"id": counter.Add(1)}
		}
		return body{"id": fmt.Sprintf("%s-%d", n.id, counter.Add(1))}
	}
}
