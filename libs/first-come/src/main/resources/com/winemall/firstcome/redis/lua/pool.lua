-- Shared functions. This file precedes each of the other scripts.
--
-- All keys of a pool have its id as their hash tag. Every script gets them in this order:
local POOL, PEOPLE, QUEUE, ENTRIES, ENDED, ANSWERS, ROOM, SECONDS, LOTS, LOT_ARRIVALS, UNTOLD = unpack(KEYS)
-- POOL     hash: state, epoch, run, quantity, free, held, sold, withdrawn, …
-- PEOPLE   hash: person → last admission, as `pack` writes it
-- QUEUE    sorted set: waiting people by ticket
-- ENTRIES  stream: decisions that PostgreSQL has not stored yet
-- ENDED    hash: ticket → SOLD or RELEASED, so that each is applied once; 'ticket|back' → the units given back
-- ANSWERS  hash: 'person|request' → the admission that a repeated request returns
-- ROOM     hash: person → slot in the waiting room, 'time|ticket'
-- SECONDS  hash: 'second:code' → counter
-- LOTS     sorted set: the lots that have yet to be drawn, by their opening
-- LOT_ARRIVALS  hash: lot → the arrival that its draw will decide, as JSON
-- UNTOLD   set: the people who got a place in a draw, and have not asked for it yet

local GROUP = 'writers'

local time = redis.call('TIME')
local second, now = time[1], time[1] * 1000000 + time[2]

-- Names the server and its time as a primary. The replication id changes with each promotion, also if the same
-- process was a primary before.
local function current_run()
  local replication = redis.call('INFO', 'replication')
  return string.match(redis.call('INFO', 'server'), 'run_id:(%w+)')
      .. (string.match(replication, 'role:master.*master_replid:(%w+)') or '')
end

-- Whether there was a restart or a failover since the pool was built. Redis may have lost its last changes, so
-- it decides nothing until the pool is rebuilt.
local function is_outdated(run)
  return current_run() ~= run
end

local function field(name)
  return redis.call('HGET', POOL, name)
end

local function number(name)
  return tonumber(field(name) or '0')
end

-- Lua negates 0 to -0, which is no integer for Redis.
local function add(name, amount)
  return redis.call('HINCRBY', POOL, name, amount == 0 and 0 or amount)
end

local function count(code, times)
  redis.call('HINCRBY', SECONDS, second .. ':' .. code, times or 1)
end

-- The lowest lot of the next draw.
local function first_lot()
  local first = redis.call('ZRANGE', LOTS, 0, 0, 'WITHSCORES')
  return first[1] and { lot = first[1], opens = tonumber(first[2]) }
end

local function arrival_of(lot)
  local encoded = redis.call('HGET', LOT_ARRIVALS, lot)
  return encoded and cjson.decode(encoded)
end

local function save_lot(arrival)
  redis.call('ZADD', LOTS, arrival.draw_at, arrival.lot)
  redis.call('HSET', LOT_ARRIVALS, arrival.lot, cjson.encode(arrival))
end

local function delete_lot(lot)
  redis.call('ZREM', LOTS, lot)
  redis.call('HDEL', LOT_ARRIVALS, lot)
end

-- The lots that lose in an earlier wave wait only for the units of that wave, and only until the next lottery
-- opens. Their arrivals carry these limits, so that a rebuild finds them.
local function limit_queue(arrival)
  if arrival.queue_units then
    redis.call('HSET', POOL, 'queueUnits', arrival.queue_units)
  end
  if arrival.queue_ends then
    redis.call('HSET', POOL, 'queueEnds', arrival.queue_ends)
  end
end

local function is_queue_over(at)
  return field('queueUnits') and number('queueEnds') <= at
end

-- The states of an admission:
--   W  waiting                  H  admitted                  S  sold
--   w  waiting, not stored yet  h  admitted, not stored yet
-- `sold` is the number of units bought with earlier tickets, `bought` the reference of the last of them.
-- `up_to` is the number of units that a person who accepts fewer has asked for, and otherwise '0'.
local function pack(admission)
  return table.concat({ admission.state, admission.ticket, admission.number, admission.quantity, admission.sold,
    admission.arrived, admission.admitted, admission.reference, admission.bought, admission.up_to,
    admission.request }, '|')
end

local function unpack_admission(packed)
  if not packed then
    return nil
  end
  local state, ticket, admission_number, quantity, sold, arrived, admitted, reference, bought, up_to, request =
      string.match(packed, '^(%a)|(%d+)|(%d+)|(%d+)|(%d+)|(%d+)|(%d+)|([^|]*)|([^|]*)|(%d+)|(.*)$')
  return { state = state, ticket = ticket, number = admission_number, quantity = quantity, sold = sold,
    arrived = arrived, admitted = admitted, reference = reference, bought = bought,
    up_to = up_to, request = request }
end

local function admission_of(person)
  return unpack_admission(redis.call('HGET', PEOPLE, person))
end

local function save(person, admission)
  redis.call('HSET', PEOPLE, person, pack(admission))
end

-- Deletes the last admission of a person, but keeps what was bought before.
local function delete(person, admission)
  if tonumber(admission.sold) == 0 then
    redis.call('HDEL', PEOPLE, person)
    return
  end
  admission.state, admission.quantity, admission.request = 'S', 0, ''
  admission.reference = admission.bought
  save(person, admission)
end

-- Clients come back from the waiting room after a whole number of seconds, and their requests need time
-- to travel. So they are called early, by up to a second and the travel time, and wait here for the rest:
-- that keeps their order.
local TRAVEL = 200000
local CALLED_AHEAD = 1000000 + TRAVEL

local function slot_of(person)
  local at, ticket = string.match(redis.call('HGET', ROOM, person) or '', '^(%d+)|(.*)$')
  return at and { at = tonumber(at), ticket = ticket }
end

-- The reply to a person in the waiting room: position, ticket, seconds until the next request.
local function queued(slot, at)
  local before = math.ceil((slot.at - CALLED_AHEAD - at) * number('rate') / 1000000)
  local seconds = math.floor((slot.at - TRAVEL - at) / 1000000)
  return 'QUEUED', math.max(1, before), slot.ticket, math.max(1, seconds)
end

-- Appends an entry to the stream and assigns it to the calling instance. It stays pending until it is
-- stored, or until another instance takes it over.
local function append_entry(writer, entry)
  local id = redis.call('XADD', ENTRIES, '*', unpack(entry))
  redis.call('XREADGROUP', 'GROUP', GROUP, writer, 'COUNT', 1, 'STREAMS', ENTRIES, '>')
  return { id, entry }
end

-- `state` is UNDRAWN, DRAWN or LEFT.
local function append_lot(writer, state, arrival)
  return append_entry(writer, { 'kind', 'LOT', 'epoch', field('epoch'), 'version', add('lotVersions', 1),
    'state', state, 'arrival', cjson.encode(arrival) })
end

local function append(writer, kind, person, admission)
  local entry = { 'kind', kind, 'epoch', field('epoch') }
  if person then
    for _, part in ipairs({ 'person', person, 'ticket', admission.ticket, 'number', admission.number,
      'quantity', admission.quantity, 'reference', admission.reference, 'request', admission.request,
      'arrived', admission.arrived, 'admitted', admission.admitted, 'position', admission.position or 0,
      'upTo', admission.up_to, 'unserved', admission.unserved and 1 or 0 }) do
      entry[#entry + 1] = part
    end
  end
  return append_entry(writer, entry)
end

local function save_answer(person, admission)
  if admission.request ~= '' then
    redis.call('HSET', ANSWERS, person .. '|' .. admission.request, pack(admission))
  end
end

local function admit(writer, person, admission)
  admission.number = string.format('%.0f', add('numbers', 1))
  admission.admitted = string.format('%.0f', now)
  admission.state = 'h'
  add('free', -admission.quantity)
  add('held', admission.quantity)
  add('unwritten', admission.quantity)
  save(person, admission)
  save_answer(person, admission)
  count('admitted')
  return append(writer, 'ADMITTED', person, admission)
end

-- The units that a person needs to be admitted now. One who accepts fewer takes those that are free.
local function needed(quantity, accepts_fewer, free)
  return accepts_fewer and math.max(1, math.min(quantity, free)) or quantity
end

-- Whether a person wants more units than could become free, even if all held units were given back.
local function wants_too_much(quantity, free)
  return free > 0 and quantity > free + number('held')
end

-- Takes a person out of the queue who will get no units.
local function dismiss(writer, person, admission)
  redis.call('ZREM', QUEUE, person)
  admission.unserved = true
  local entry = append(writer, 'LEFT', person, admission)
  delete(person, admission)
  return entry
end

local function free_for_queue()
  local units = tonumber(field('queueUnits'))
  return number('free') - (units and math.max(0, number('quantity') - units) or 0)
end

-- Serves the queue in order while there are enough units for the first person. People who want more units
-- than can become free leave the queue. Serves at most `limit` people, to keep the script short.
local function serve_queue(writer, limit)
  local entries = {}
  while #entries < limit and field('state') == 'OPEN' do
    local person = redis.call('ZRANGE', QUEUE, 0, 0)[1]
    if not person or (#entries == 0 and is_outdated(field('run'))) then
      break
    end
    local admission = admission_of(person)
    local free = free_for_queue()
    local quantity = needed(tonumber(admission.quantity), admission.up_to ~= '0', free)
    local leaves = wants_too_much(quantity, free)
    if quantity > free and not leaves then
      break
    end
    add('moves', 1)
    if leaves then
      entries[#entries + 1] = dismiss(writer, person, admission)
    else
      redis.call('ZREM', QUEUE, person)
      admission.quantity = quantity
      entries[#entries + 1] = admit(writer, person, admission)
    end
  end
  return entries
end
