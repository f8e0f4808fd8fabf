//===- FileEncodingTest.cpp -----------------------------------------------===//

#include "tenon/Support/FileEncoding.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace std::string_literals;

/// Checks that the text does not depend on where the bytes are cut into pieces, and returns it.
static std::string decodedInPieces(llvm::StringRef saved, Decoding decoding) {
  std::string whole = decodedText(saved, decoding)->text;
  for (size_t size = 1; size <= saved.size(); ++size) {
    TextDecoder decoder(decoding);
    std::string text;
    for (size_t begin = 0; begin < saved.size(); begin += size)
      EXPECT_FALSE(decoder.decode(saved.substr(begin, size), false, text));
    EXPECT_FALSE(decoder.decode("", true, text));
    EXPECT_EQ(text, whole) << size;
  }
  return whole;
}

TEST(FileEncodingTest, EncodingIsUndoneByDecoding) {
  for (FileEncoding encoding :
       {FileEncoding::Bytes, FileEncoding::Utf8WithBom, FileEncoding::Utf16Little, FileEncoding::Utf16Big})
    for (const char *text : {"", "a", "é", "Zoë 𝄞\r\n€"}) {
      std::string saved = encodedText(text, encoding);
      EXPECT_EQ(decodedText(saved)->encoding, encoding);
      EXPECT_EQ(decodedInPieces(saved, Decoding::Exact), text);
      EXPECT_EQ(decodedInPieces(saved, Decoding::Lenient), text);
    }
}

TEST(FileEncodingTest, SourcesKeepEveryByte) {
  for (const std::string &saved : {"\xef"s, "\xef\xbb"s, "\xff"s, "a\0b\0"s, "\x81\x9d\xeb\n\xef\xbb\xbf\xe2\x82"s})
    EXPECT_EQ(decodedInPieces(saved, Decoding::Exact), saved);
}

TEST(FileEncodingTest, LogsBecomeValidUtf8) {
  EXPECT_EQ(decodedInPieces("Zo\xeb Zoë \xe9", Decoding::Lenient), "Zoë Zoë é");
  EXPECT_EQ(decodedInPieces("a\0\xeb\0"s, Decoding::Lenient), "aë");
  EXPECT_EQ(decodedInPieces("\0a\0\xeb\0"s, Decoding::Lenient), "aë");
  EXPECT_EQ(decodedInPieces("\ufeffa\n\ufeffb\ufeff", Decoding::Lenient), "a\nb\ufeff");
}

TEST(FileEncodingTest, WholeLineIsNotHeldBack) {
  TextDecoder decoder(Decoding::Lenient);
  std::string text;
  EXPECT_FALSE(decoder.decode("caf\xe9\n", false, text));
  EXPECT_EQ(text, "café\n");
}
