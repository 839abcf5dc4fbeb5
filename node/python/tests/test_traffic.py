from omerta import Destination, Node, Traffic


def test_a_rental_has_its_destinations_and_the_sums_of_all(fake):
    place = {"address": "198.51.100.7", "port": 443, "protocol": "tcp", "name": "example.org"}
    rental = {
        "id": "a",
        "provider": "b",
        "state": "over",
        "credits_paid": "0",
        "problem": "",
        "destinations": [{**place, "contacts": 1, "sent_bytes": 2, "received_bytes": 3}],
        "other_destinations": {"contacts": 10, "sent_bytes": 20, "received_bytes": 30},
        "refused_places": {"printer": 4},
    }
    fake.answers["list"] = lambda request: [{"done": {"machines": [rental]}}]
    listed = Destination("198.51.100.7", 443, "tcp", "example.org", 1, 2, 3)
    assert Node(fake.folder).rentals()[0].traffic == Traffic((listed,), 22, 33, {"printer": 4})
