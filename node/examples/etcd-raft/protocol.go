package main

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"time"
)

// event has the fields of all events; see docs/programs.md.
type event struct {
	Event    string
	Seed     int64
	Nodes    int
	Settings json.RawMessage
	Node     int
	Now      time.Duration
	Name     string
	From     int
	Type     string
	Body     json.RawMessage
	DiskLost bool `json:"disk_lost"`
}

type effect map[string]any

// serve answers each event with one line until Omerta closes standard input.
func serve(handle func(event) []effect) {
	events, answers := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var e event
		err := events.Decode(&e)
		if errors.Is(err, io.EOF) {
			return
		}
		must(err)
		must(answers.Encode(append([]effect{}, handle(e)...))) // a nil slice would be null
	}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
