// The module of WasiRuntimeIT. Its first argument names what it does after the first line of input.
package main

import (
	"bufio"
	"context"
	cryptorand "crypto/rand"
	"fmt"
	"math/rand"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"time"
)

//go:wasmimport wasi_snapshot_preview1 sock_shutdown
func sockShutdown(descriptor, how uint32) uint32

//go:wasmimport wasi_snapshot_preview1 random_get
func randomGet(address, size uint32) uint32

var input = bufio.NewScanner(os.Stdin)
var kept [][]byte

func depth(left int) int {
	if left == 0 {
		return 0
	}
	return depth(left-1) + 1
}

func forEver(do func()) func() {
	return func() {
		for {
			do()
		}
	}
}

// lastWords stands in for a module in Rust, whose compiler the tests do not need.
func lastWords(text string) func() {
	return func() { fmt.Fprintln(os.Stderr, text); os.Exit(101) }
}

var cases = map[string]func(){
	"timers": func() {
		ctx, cancel := context.WithTimeout(context.Background(), 250*time.Millisecond)
		context.AfterFunc(ctx, func() { fmt.Println("timed out"); cancel() })
		time.AfterFunc(50*time.Millisecond, func() { fmt.Print("half ") })
		time.AfterFunc(60*time.Millisecond, func() { fmt.Println("and half") })
		time.AfterFunc(1<<63-1, func() { fmt.Println("never") })
		go forEver(func() { time.Sleep(400 * time.Millisecond); fmt.Println(time.Now().UnixMilli()) })()
	},
	"blocking": func() {
		_ = syscall.SetNonblock(0, false)
		time.AfterFunc(50*time.Millisecond, func() { fmt.Println("timer") })
	},
	"busy-wait": func() {
		for start := time.Now(); time.Since(start) < time.Millisecond; {
		}
		fmt.Println("done")
	},
	"random": func() {
		bytes, order := make([]byte, 8), []int{}
		_, _ = cryptorand.Read(bytes)
		numbers := map[int]bool{}
		for i := range 30 {
			numbers[i] = true
		}
		for number := range numbers {
			order = append(order, number)
		}
		fmt.Printf("%x\n%d\n%v\n", bytes, rand.Int63(), order)
	},
	"surroundings": func() {
		_, readError := os.ReadFile(os.Args[2])
		_, listError := os.ReadDir("..")
		fmt.Println(os.Environ(), os.IsNotExist(readError), os.IsNotExist(listError))
	},
	"overwrite": func() {
		fmt.Println(os.WriteFile(os.Args[2], []byte("logged\n"), 0o600), randomGet(1<<31, 8))
	},
	"load-save":    func() { _, _ = os.ReadFile("/state"); _ = os.WriteFile("/state", nil, 0o600) },
	"claim":        func() { _, _ = os.OpenFile("/state", os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600) },
	"stat-save":    func() { _, _ = os.Stat("/state"); _ = os.WriteFile("/state", nil, 0o600) },
	"read-back":    func() { _ = os.WriteFile("/state", nil, 0o600); _, _ = os.ReadFile("/state") },
	"process-id":   func() { fmt.Println(os.Getpid()) },
	"urandom":      func() { _, _ = os.Open("/dev/urandom") },
	"remove":       func() { _ = os.Remove(os.Args[2]) },
	"missing-file": func() { _, err := os.ReadFile("settings.json"); panic(err) },
	"socket":       func() { sockShutdown(3, 0) },
	"100-mib":      func() { kept = append(kept, make([]byte, 100<<20)) },
	"leak":         forEver(func() { kept = append(kept, make([]byte, 16<<20)) }),
	"1-gib":        func() { kept = append(kept, make([]byte, 1<<30)) },
	"deep":         func() { fmt.Println(depth(100_000)) },
	"endless":      func() { fmt.Println(depth(-1)) },
	"spin":         forEver(func() {}),
	"poll":         forEver(func() { time.Now() }),
	"signal":       func() { signal.Notify(make(chan os.Signal, 1), os.Interrupt) },
	"flood":        forEver(func() { fmt.Println(strings.Repeat("x", 1<<16)) }),
	"chatter":      func() { fmt.Fprint(os.Stderr, strings.Repeat("x", 5<<20)) },
	"panic":        func() { fmt.Println(kept[0]) },
	"deadlock":     func() { select {} },
	"unlock":       new(sync.Mutex).Unlock,
	"pipe":         func() { _, _, err := os.Pipe(); panic(err) },
	"rust-pid":     lastWords("thread 'main' panicked at 'unsupported', library/std/src/sys/wasi/os.rs:223:5"),
	"rust-thread":  lastWords("thread 'main' panicked at 'failed to spawn thread: Error { kind: Unsupported }'"),
	"exit":         func() { os.Exit(0) },
}

func main() {
	input.Scan()
	cases[os.Args[1]]()
	for input.Scan() {
		fmt.Println(input.Text())
	}
}
