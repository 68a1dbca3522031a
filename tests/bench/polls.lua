-- Walls and run sheets for wrk: each asks every second whether there is something new (tests/bench/evening.py).
-- args: file with one address a line
function init(args)
  addresses, sent, wrong = {}, 0, 0
  for line in io.lines(args[1]) do addresses[#addresses + 1] = line end
end

-- a second on average: real pages are opened at different moments, and do not ask in step
function delay() return math.random(500, 1500) end

function request()
  sent = sent + 1
  return wrk.format("GET", addresses[sent % #addresses + 1])
end

function setup(thread) main = thread end

function response(status) if status ~= 204 then wrong = wrong + 1 end end

function done(summary, latency)
  io.write(string.format('{"polls": %d, "seconds": %.3f, "p99": %.3f, "wrong": %d}\n', summary.requests,
    summary.duration / 1e6, latency:percentile(99) / 1e3, main:get("wrong")))
end
