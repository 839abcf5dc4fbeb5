/**
 * Ready-made clients, so that a model has only its servers. The clients are the last nodes of the network. They record a {@link
 * io.omerta.sim.history.History}, which is checked at the end. A plug-in reads {@link io.omerta.sim.network.client.ClientsSchema} and
 * extends {@link io.omerta.sim.network.client.ServiceModel}.
 */
@NullMarked
package io.omerta.sim.network.client;

import org.jspecify.annotations.NullMarked;
