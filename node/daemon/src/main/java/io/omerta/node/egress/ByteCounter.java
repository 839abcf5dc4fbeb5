package io.omerta.node.egress;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;

/** Adds the payload of one connection to its VM's record. */
final class ByteCounter extends ChannelDuplexHandler {
    private final TrafficRecord traffic;
    private final TrafficRecord.Place place;

    ByteCounter(TrafficRecord traffic, TrafficRecord.Place place) {
        this.traffic = traffic;
        this.place = place;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        traffic.add(place, 0, 0, ((ByteBuf) message).readableBytes());
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        int bytes = ((ByteBuf) message).readableBytes();
        if (bytes > 0) {
            traffic.add(place, 0, bytes, 0);
        }
        ChannelFuture unused = context.write(message, promise);
    }
}
