package main

import (
	"encoding/json"

	"go.etcd.io/raft/v3"
)

// request comes from one of Omerta's ready-made clients; see docs/histories.md.
type request struct {
	ID       int64  `json:"id"`
	Client   int    `json:"client"`
	Op       string `json:"op"`
	Key      int64  `json:"key"`
	Value    *int64 `json:"value"`
	Expected *int64 `json:"expected"`
}

// store is a server's key-value store. A crash loses it, and Raft replays the log.
type store struct {
	values  map[int64]*int64
	applied uint64
	done    map[int64]bool // the network may deliver a proposal twice
	asked   map[int64]bool // this server owes the reply
	reads   []raft.ReadState
}

func newStore() store {
	return store{values: map[int64]*int64{}, done: map[int64]bool{}, asked: map[int64]bool{}}
}

// serve hands a request to Raft, which forwards it to the leader. Without a leader it is dropped, and the client times out.
func (c *cluster) serve(s *server, body []byte) {
	var r request
	must(json.Unmarshal(body, &r))
	status := s.raft.BasicStatus()
	switch {
	case r.Op != "read":
		s.asked[r.ID] = true
		_ = s.raft.Propose(body)
	case c.LeaderReadsAlone && status.RaftState == raft.StateLeader:
		c.reply(r, s.values[r.Key]) // the planted bug: it may have been replaced
	default:
		s.raft.ReadIndex(body)
	}
}

// apply executes committed entries, and then the reads that waited for them.
func (c *cluster) apply(s *server, ready raft.Ready) {
	for _, entry := range ready.CommittedEntries {
		s.applied = entry.GetIndex()
		var r request
		if json.Unmarshal(entry.Data, &r) != nil || s.done[r.ID] {
			continue
		}
		s.done[r.ID] = true
		sets := r.Op == "write" || equal(s.values[r.Key], r.Expected)
		if sets {
			s.values[r.Key] = r.Value
		}
		if s.asked[r.ID] {
			c.reply(r, result(r, sets))
		}
	}
	var waiting []raft.ReadState
	for _, read := range append(s.reads, ready.ReadStates...) {
		if read.Index > s.applied {
			waiting = append(waiting, read)
			continue
		}
		var r request
		must(json.Unmarshal(read.RequestCtx, &r))
		c.reply(r, s.values[r.Key])
	}
	s.reads = waiting
}

func (c *cluster) reply(r request, value any) {
	c.emit(effect{"do": "send", "to": r.Client, "type": "reply", "body": map[string]any{"id": r.ID, "value": value}})
}

// result tells a compare-and-set whether it has set the value.
func result(r request, sets bool) any {
	if r.Op == "cas" {
		return sets
	}
	return nil
}

func equal(one, other *int64) bool {
	return one == other || one != nil && other != nil && *one == *other
}
