package io.omerta.sim.network.client;

import io.omerta.sim.history.Call;
import org.apiguardian.api.API;

/**
 * An operation on its way from a client to a server.
 *
 * @param id differs from that of every other operation in the replication; a client never repeats a request
 */
@API(status = API.Status.STABLE)
public record Request(long id, int client, int server, Call call) {}
