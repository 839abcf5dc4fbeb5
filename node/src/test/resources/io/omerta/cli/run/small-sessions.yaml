schema_version: 3
duration: 150 min
network: {preset: omerta, nodes: 5}
workload: {type: sessions, sessions: 2, session_duration: 3 min}
