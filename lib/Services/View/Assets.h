//===- Assets.h - The files of the page -------------------------*- C++ -*-===//

#ifndef TENON_LIB_SERVICES_VIEW_ASSETS_H
#define TENON_LIB_SERVICES_VIEW_ASSETS_H

// Assets.cpp ends each of these with a zero, and no file has one.
extern "C" {

/// The page, with marks `{{…}}` where the rest goes.
extern const char TenonAssetPage[];
extern const char TenonAssetStyle[];
/// All scripts of the folder page, without their types.
extern const char TenonAssetScript[];
/// Graphviz for the browser, a module.
extern const char TenonAssetLayout[];
}

#endif // TENON_LIB_SERVICES_VIEW_ASSETS_H
