challenge: "v3-partition"
attempts: 20
hidden: {}
