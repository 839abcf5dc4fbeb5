// Command etcd-raft runs etcd's unchanged Raft library as the nodes of an Omerta simulation.
package main

import (
	"bytes"
	cryptorand "crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"math/rand"
	"runtime"
	"slices"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

const tick = 100 * time.Millisecond

type settings struct {
	ElectionTicks    int  `json:"election_ticks"`
	StoreVote        bool `json:"store_vote"`
	LeaderReadsAlone bool `json:"leader_reads_alone"`
}

type server struct {
	name string
	raft *raft.RawNode       // lost in a crash
	disk *raft.MemoryStorage // survives it
	store
}

// cluster is all state of one replication.
type cluster struct {
	settings
	random    *rand.Rand
	servers   []server
	leaders   map[uint64]string // by term
	committed map[uint64]string // by index
	effects   []effect
}

func main() {
	runtime.GOMAXPROCS(1) // events come one at a time
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)})
	serve(new(cluster).handle)
}

func (c *cluster) handle(e event) []effect {
	c.effects = nil
	switch e.Event {
	case "reset":
		c.reset(e)
	case "start":
		c.start(&c.servers[e.Node], e)
	case "wake":
		c.tick(&c.servers[e.Node], e.Now)
	case "message":
		c.receive(&c.servers[e.Node], e)
		c.advance(&c.servers[e.Node], e.Now)
	case "crash":
		c.servers[e.Node].raft = nil
		if e.DiskLost {
			c.servers[e.Node].disk = nil
		}
	}
	return c.effects
}

func (c *cluster) emit(e effect) {
	c.effects = append(c.effects, e)
}

func (c *cluster) reset(e event) {
	*c = cluster{
		random:    rand.New(rand.NewSource(e.Seed)),
		servers:   make([]server, e.Nodes),
		leaders:   map[uint64]string{},
		committed: map[uint64]string{},
	}
	cryptorand.Reader = c.random // the library draws its election timeouts from here
	decoder := json.NewDecoder(bytes.NewReader(e.Settings))
	decoder.DisallowUnknownFields()
	must(decoder.Decode(&c.settings))
	c.emit(effect{
		"do":       "declare",
		"messages": slices.Sorted(maps.Keys(raftpb.MessageType_value)),
		"uses":     []string{"clocks"},
		"metrics":  map[string]string{"first_leader": "s"},
		"checks": map[string]string{
			"election-safety":      "at most one leader is elected in a term",
			"state-machine-safety": "all servers commit the same entry at an index",
		},
	})
}

func (c *cluster) start(s *server, e event) {
	if s.disk == nil {
		first := &raftpb.SnapshotMetadata{Index: new(uint64(1)), Term: new(uint64(1)), ConfState: &raftpb.ConfState{}}
		for node := range c.servers {
			first.ConfState.Voters = append(first.ConfState.Voters, uint64(node+1)) // Raft counts from 1
		}
		s.name, s.disk = e.Name, raft.NewMemoryStorage()
		must(s.disk.ApplySnapshot(&raftpb.Snapshot{Metadata: first}))
		must(s.disk.SetHardState(&raftpb.HardState{Term: first.Term, Commit: first.Index}))
	}
	s.store = newStore()
	var err error
	s.raft, err = raft.NewRawNode(&raft.Config{
		ID:              uint64(e.Node + 1),
		Storage:         s.disk,
		ElectionTick:    c.ElectionTicks,
		HeartbeatTick:   2,
		MaxSizePerMsg:   1 << 20,
		MaxInflightMsgs: 16,
	})
	must(err)
	c.emit(effect{"do": "wake", "after": c.random.Int63n(int64(tick))})
	c.report(s)
}

func (c *cluster) receive(s *server, e event) {
	if e.Type == "request" {
		c.serve(s, e.Body)
		return
	}
	var message raftpb.Message
	must(json.Unmarshal(e.Body, &message))
	if err := s.raft.Step(&message); !errors.Is(err, raft.ErrProposalDropped) {
		must(err)
	}
}

func (c *cluster) tick(s *server, now time.Duration) {
	s.raft.Tick()
	if s.raft.BasicStatus().RaftState == raft.StateLeader && c.random.Intn(5) == 0 {
		must(s.raft.Propose(fmt.Appendf(nil, "%s at %s", s.name, now)))
	}
	c.emit(effect{"do": "wake", "after": tick})
	c.advance(s, now)
}

// advance does what the library asks of its user: store, then send, then apply.
func (c *cluster) advance(s *server, now time.Duration) {
	for s.raft.HasReady() {
		ready := s.raft.Ready()
		if state := ready.HardState; !raft.IsEmptyHardState(state) {
			if !c.StoreVote {
				state = &raftpb.HardState{Term: state.Term, Commit: state.Commit} // without the vote: the planted bug
			}
			must(s.disk.SetHardState(state))
		}
		must(s.disk.Append(ready.Entries))
		for _, m := range ready.Messages {
			c.emit(effect{"do": "send", "to": m.GetTo() - 1, "type": m.GetType().String(), "body": m, "bytes": proto.Size(m)})
		}
		for _, entry := range ready.CommittedEntries {
			content := fmt.Sprintf("%q of term %d", entry.Data, entry.GetTerm())
			c.agree("state-machine-safety", c.committed, entry.GetIndex(), content, "were both committed at index")
		}
		c.apply(s, ready)
		if ready.SoftState != nil && ready.RaftState == raft.StateLeader {
			if len(c.leaders) == 0 {
				c.emit(effect{"do": "sample", "name": "first_leader", "value": now.Seconds()})
			}
			c.agree("election-safety", c.leaders, s.raft.BasicStatus().GetTerm(), s.name, "both won term")
		}
		if ready.SoftState != nil || !raft.IsEmptyHardState(ready.HardState) {
			c.report(s)
		}
		s.raft.Advance(ready)
	}
}

func (c *cluster) report(s *server) {
	status := s.raft.BasicStatus()
	detail := fmt.Sprint("term ", status.GetTerm())
	if status.GetVote() != raft.None {
		detail += ", voted for " + c.servers[status.GetVote()-1].name
	}
	c.emit(effect{"do": "state", "name": status.RaftState.String()[len("State"):], "detail": detail})
}

// agree checks that a key never has two values.
func (c *cluster) agree(id string, seen map[uint64]string, key uint64, value, conflict string) {
	if _, known := seen[key]; !known {
		seen[key] = value
	}
	detail := fmt.Sprintf("%s and %s %s %d", seen[key], value, conflict, key)
	c.emit(effect{"do": "check", "id": id, "ok": seen[key] == value, "detail": detail})
}
