#!/usr/bin/env bash
# io.netty:netty-transport-native-epoll 4.1.138.Final and 4.2.20.Final, on Linux.
#
# Expected: a server accepts up to maxMessagesPerRead (16) waiting connections in one round of its event loop, with
#           either transport and in both versions. 64 connections then take four rounds.
# Seen:     with epoll, 4.2 accepts one connection in each round, and a larger maxMessagesPerRead changes nothing.
#           This matters where the accepting event loop also serves connections, as it does in Reactor Netty.
#
# Needs a JDK 17 or newer and Maven. Exits with 1 when the behaviour has changed.
set -euo pipefail
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"

cat >pom.xml <<'POM'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId>
  <artifactId>finding</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <version>${netty}</version>
      <classifier>linux-${processor}</classifier>
    </dependency>
  </dependencies>
</project>
POM

cat >Finding.java <<'JAVA'
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.*;
import io.netty.channel.epoll.*;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.*;
import java.util.ArrayList;
import java.util.concurrent.*;

public class Finding {
    static final int CONNECTIONS = 64;

    public static void main(String[] arguments) throws Exception {
        System.out.printf("nio %d, epoll %d, epoll with a limit of 64: %d%n",
                rounds(new NioEventLoopGroup(1), NioServerSocketChannel.class, 16),
                rounds(new EpollEventLoopGroup(1), EpollServerSocketChannel.class, 16),
                rounds(new EpollEventLoopGroup(1), EpollServerSocketChannel.class, 64));
    }

    static int rounds(EventLoopGroup loop, Class<? extends ServerChannel> type, int limit) throws Exception {
        var result = new CompletableFuture<Integer>();
        var counter = new ChannelInboundHandlerAdapter() {
            int accepted;
            int rounds;

            @Override
            public void channelRead(ChannelHandlerContext context, Object connection) {
                accepted++;
                context.fireChannelRead(connection);
            }

            @Override
            public void channelReadComplete(ChannelHandlerContext context) {
                rounds++;
                if (accepted == CONNECTIONS) {
                    result.complete(rounds);
                }
            }
        };
        try {
            var server = new ServerBootstrap().group(loop).channel(type).handler(counter)
                    .option(ChannelOption.AUTO_READ, false)
                    .option(ChannelOption.MAX_MESSAGES_PER_READ, limit)
                    .childHandler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel connection) {}
                    })
                    .bind(InetAddress.getLoopbackAddress(), 0).sync().channel();
            var address = (InetSocketAddress) server.localAddress();
            var clients = new ArrayList<Socket>();
            while (clients.size() < CONNECTIONS) {
                clients.add(new Socket(address.getAddress(), address.getPort()));
            }
            server.config().setAutoRead(true);
            return result.get(30, TimeUnit.SECONDS);
        } finally {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }
}
JAVA

rounds() {
  mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory="$1" -Dnetty="$1" \
    -Dprocessor="$(uname -m | sed s/aarch64/aarch_64/)" >&2
  java -cp "$1/*" Finding.java 2>errors || cat errors >&2
}
older=$(rounds 4.1.138.Final)
newer=$(rounds 4.2.20.Final)
echo "Rounds for 64 connections in 4.1: $older"
echo "Rounds for 64 connections in 4.2: $newer"
[ "$older" = "nio 4, epoll 4, epoll with a limit of 64: 1" ] && [ "$newer" = "nio 4, epoll 64, epoll with a limit of 64: 64" ]
