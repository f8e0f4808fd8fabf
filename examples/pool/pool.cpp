// A pool of connections with a logger and an adapter. Its model is pool.fsp. See docs/logs.md and docs/drive.md.
//
//   pool threads [race]    runs three threads, and writes their log for `tenon follow`
//   pool adapter [leak]    answers the calls of `tenon drive`

#include <algorithm>
#include <array>
#include <chrono>
#include <iostream>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

static std::string bug;

static void takeTime() {
  std::this_thread::sleep_for(std::chrono::milliseconds(1));
}

class Pool {
public:
  int acquire() {
    std::unique_lock lock(mutex);
    auto slot = std::find(busy.begin(), busy.end(), false);
    if (slot == busy.end())
      return -1;
    if (bug == "race") { // Connecting is slow, so it is tempting to do it without the lock.
      lock.unlock();
      takeTime();
      lock.lock();
    }
    *slot = true;
    return static_cast<int>(slot - busy.begin());
  }

  void release(int slot) {
    std::lock_guard lock(mutex);
    if (bug != "leak" || slot == 0)
      busy[slot] = false;
  }

  void reset() { busy = {}; }

private:
  std::mutex mutex;
  std::array<bool, 2> busy = {};
};

static void logEvent(int who, const std::string &action, const std::string &values = "") {
  static std::mutex mutex;
  std::lock_guard lock(mutex);
  std::cout << R"({"who": )" << who << R"(, "action": ")" << action << R"(", "values": [)" << values << "]}\n";
}

static void work(Pool &pool, int who) {
  for (int round = 0; round < 200; ++round) {
    logEvent(who, "ask");
    int slot = pool.acquire();
    logEvent(who, "got", std::to_string(slot));
    takeTime();
    if (slot >= 0) {
      logEvent(who, "done");
      pool.release(slot);
    }
  }
}

static void adapt(Pool &pool) {
  for (std::string line; std::getline(std::cin, line);) {
    std::string reply = "{}";
    if (line.find("acquire") != line.npos)
      reply = R"({"result": )" + std::to_string(pool.acquire()) + "}";
    else if (line.find("release") != line.npos)
      pool.release(std::stoi(line.substr(line.find('[') + 1)));
    else
      pool.reset();
    std::cout << reply << '\n' << std::flush;
  }
}

int main(int argc, char **argv) {
  Pool pool;
  bug = argc > 2 ? argv[2] : "";
  if (argc > 1 && std::string(argv[1]) == "adapter") {
    adapt(pool);
    return 0;
  }
  std::vector<std::thread> threads;
  for (int who = 1; who <= 3; ++who)
    threads.emplace_back(work, std::ref(pool), who);
  for (std::thread &thread : threads)
    thread.join();
}
