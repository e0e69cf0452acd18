-- Gives free units to the queue.
return serve_queue(ARGV[1], tonumber(ARGV[2]))
